"""Saves checkpoints and calls the example's callback as a Hugging Face Trainer does, without torch or transformers.

Usage: stand_in_trainer.py OUTPUT_DIR LAUNCHER
"""

import importlib
import os
import random
import shutil
import sys
from pathlib import Path
from types import SimpleNamespace

# The files that transformers 5.27 writes beside the weights.
MODEL_FILES = ("config.json", "tokenizer.json")
STATE_FILES = ("optimizer.pt", "rng_state.pth", "scheduler.pt", "trainer_state.json", "training_args.bin")

output, launcher = map(Path, sys.argv[1:3])
os.environ["PATH"] = f"{launcher.parent}:{os.environ['PATH']}"
sys.modules["transformers"] = SimpleNamespace(TrainerCallback=object)
callback = importlib.import_module("fileswarm_callback").FileswarmCallback("model", "--json", keep=2)
weights = bytearray(random.Random(0).randbytes(9 << 20))


def notify(step: int, *, is_first_process: bool = True) -> None:
    state = SimpleNamespace(global_step=step, is_world_process_zero=is_first_process)
    callback.on_save(SimpleNamespace(output_dir=str(output)), state, None, model=None)


def save(step: int) -> None:
    checkpoint = output / f"checkpoint-{step}"
    checkpoint.mkdir()
    weights[step::1000] = bytes(len(weights[step::1000]))
    (checkpoint / "pytorch_model.bin").write_bytes(weights)
    for name in MODEL_FILES + STATE_FILES:
        (checkpoint / name).write_text("{}")


save(1)
notify(1)
notify(2)  # fails, because there is no such checkpoint
save(3)
notify(3)
save(4)
shutil.rmtree(output / "checkpoint-3")  # as with save_total_limit=1
notify(4)
save(5)
notify(5, is_first_process=False)

os.environ["FILESWARM_WRITER_KEY"] = "a job's key"
print("a job passes", *type(callback)("anna/model").arguments)
