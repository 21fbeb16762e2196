import json
import os
import subprocess


def run(*words, code=0, **environment):
    result = subprocess.run(
        [os.environ["ALTHING"], *words],
        env=os.environ | environment,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert result.returncode == code, result
    return result


def quiet(*words, **environment):
    return run(*words, "-q", **environment).stdout.strip()


def value(*words):
    return json.loads(run(*words, "-o", "json").stdout)
