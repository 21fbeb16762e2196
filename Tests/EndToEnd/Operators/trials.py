"""The registry of trials, which `check` runs."""

TRIALS = {}  # Suite name -> trial name -> (function, whether it runs without --long).


def trial(function=None, *, gate=False, name=None):
    """Registers a function that takes a Cluster. Its suite is its module's name up to any `_`."""

    def register(function):
        suite = TRIALS.setdefault(function.__module__.split("_")[0], {})
        suite[name or function.__name__] = function, gate
        return function

    return register(function) if function else register
