"""What a seed does. The plan is independent of timing, but the operators' steps are not."""

import random
from dataclasses import dataclass, field

NAMES = ["v1", "v2", "v3", "v4"]
ROUNDS = 2
# Release 0.5 leads these seeds in a circle, so their plans stay as they were.
REGRESSIONS = {14: "two restored validators", 52: "going back past a rotation"}
INCIDENTS = ["clock_step", "migrations", "second_start", "duplicate_key"]
MISTAKES = [
    "forgotten_backup",  # After a rotation or a restart.
    "forgotten_flag",  # The operators overlook the warnings of their first switch.
    "wrong_without",  # The coordinator excludes a healthy validator.
    "other_options",  # One operator derives another genesis, and does not compare the hash.
]


@dataclass
class Round:
    """Routine work, and then faults that strike together. Lists hold validator names."""

    rotations: list[str] = field(default_factory=list)
    switch_key: bool = False  # Whether the old keys are archived before the faults.
    exploit: str = ""  # Go back to "before" or "after" the rotations.
    lost_disks: list[str] = field(default_factory=list)
    short_outages: list[str] = field(default_factory=list)  # Until someone calls the operator.
    long_outages: list[str] = field(default_factory=list)  # Until the others have recovered.
    clocks: dict[str, str] = field(default_factory=dict)  # "slow" or "fast".
    mistakes: list[str] = field(default_factory=list)
    moved_stake: bool = False  # A member redelegates just before the long outages.
    interruptions: int = 0  # The seed of the points at which commands are killed, if any.
    # Incidents strike a healthy chain, one after the other.
    clock_step: bool = False  # All clocks jump an hour ahead, and are then corrected.
    migrations: list[str] = field(default_factory=list)
    second_start: list[str] = field(default_factory=list)  # While `data` is moved aside.
    duplicate_key: list[str] = field(default_factory=list)
    # Only the drill uses these.
    lost_keys: list[str] = field(default_factory=list)  # Also from the backups.
    pause: bool = False  # Whether the restart after an exploit pauses transfers.
    halting_bug: bool = False

    def __str__(self):
        text = " ".join(f"{key}={value}" for key, value in vars(self).items() if value)
        return text.replace("'", "")


# One round for each reason to restart in RecoverAChain.md. The halting bug is never fixed.
DRILL = {
    "validators_lost": Round(long_outages=["v3", "v4"]),
    "keys_lost": Round(lost_keys=NAMES),
    "exploit": Round(exploit="after", pause=True),
    "halting_bug": Round(halting_bug=True),
}


def plan(seed: int) -> tuple[str, list[Round]]:
    """The kind of chain, and its rounds."""
    generator = random.Random(seed)
    rounds = [draw(generator) for _ in range(ROUNDS)]
    if seed in REGRESSIONS:
        return "rehearsal", rounds
    # The other faults lead to jail terms, which a `main` chain cannot skip.
    kind = generator.choice(["rehearsal", "rehearsal", "rehearsal", "main"])
    for index in range(ROUNDS):
        if kind == "main" or generator.random() < 0.3:
            rounds[index] = draw_incidents(generator)
        rounds[index].moved_stake = bool(rounds[index].long_outages) and generator.random() < 0.5
        rounds[index].interruptions = generator.choice([0, generator.randint(1, 9999)])
    return kind, rounds


def draw_incidents(generator: random.Random) -> Round:
    one = [generator.choice(NAMES)]
    values = zip(INCIDENTS, [True, generator.choice([one, NAMES]), one, one], strict=True)
    return Round(**dict(generator.sample(list(values), 2)))


def draw(generator):
    each = Round(rotations=sorted(generator.sample(NAMES, generator.choice([0, 1, 2, 2]))))
    each.switch_key = bool(each.rotations) and generator.random() < 0.7
    # The last validator is spared, so that one node always has the blocks.
    first, second, third, _ = generator.sample(NAMES, 4)
    match generator.choice(["disks", "exploit", "exploit", "short", "long"]):
        case "disks":
            each.lost_disks = sorted([first, second])
        case "exploit":
            each.exploit = generator.choice(["before", "before", "after"])
        case "short":
            each.short_outages = sorted([first, second])
        case "long":
            each.long_outages = sorted([first, second])
    if generator.random() < (0.8 if each.short_outages else 0.3):
        each.lost_disks.append(third)
    if generator.random() < 0.3:
        each.clocks = {generator.choice(NAMES): generator.choice(["slow", "slow", "fast"])}
    each.mistakes = [mistake for mistake in MISTAKES if generator.random() < 0.3]
    return each
