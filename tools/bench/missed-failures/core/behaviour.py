"""The list of behaviours. `BrokenBehaviour` in run-behaviour.ts describes the fields of an entry."""
import os

FIXED = os.environ.get("FIXED") == "1"
INVALID, TO_REVIEW = "invalid", "to review"

PAUSE = "at 1s pause n1 for 1s"
KILL = "at 1s crash n1 for 500ms"
STOP = "at 1s stop n1 for 500ms"
KILL_STORE = "at 1s crash store for 1s"

behaviours = {}


def behaviour(verdict, mentions, schedule, deployment="server", **options):
    """Registers a function that sets up an `App`. Its name and docstring are the name and sentence of the behaviour."""

    def register(setup):
        name = setup.__name__.replace("_", "-")
        entry = {"name": name, "sentence": setup.__doc__, "verdict": verdict, "mentions": mentions}
        faults = {"schedule": schedule} if schedule else {"nemesis": "none"}
        behaviours[name] = ({**entry, "deployment": deployment, "options": {**faults, **options}}, setup)

    return register
