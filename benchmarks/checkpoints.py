#!/usr/bin/env python3
"""checkpoints: trains a language model on the processor, for `benchmarks/deltas trained`.

All weights are trained in bf16 with AdamW, on one short piece of this project's license in each step. AdamW's first
steps are unusually large, so the checkpoints are those of steps 10, 11 and 21. Needs torch, transformers, accelerate.

With SmolLM2-135M-Instruct, a learning rate of 5e-5 and 32 tokens a step, one step changes 2.8 % of the values, and ten
change 3.9 %: without fp32 master weights, small updates are rounded away.
"""

import argparse
from pathlib import Path
from typing import Any

import transformers  # type: ignore[import-not-found]

SAVED_STEPS = (10, 11, 21)
TOKENS_PER_STEP = 32
TEXT = Path(__file__).resolve().parent.parent / "LICENSE"


class SaveChosenSteps(transformers.TrainerCallback):  # type: ignore[misc]
    def on_step_end(self, args: Any, state: Any, control: Any, **kwargs: Any) -> None:
        control.should_save = state.global_step in SAVED_STEPS


def trainer_for(model: str, folder: str, learning_rate: float) -> Any:
    tokenizer = transformers.AutoTokenizer.from_pretrained(model)
    tokens = tokenizer.encode(" ".join(TEXT.read_text().split()))
    pieces = (tokens[step * TOKENS_PER_STEP : (step + 1) * TOKENS_PER_STEP] for step in range(max(SAVED_STEPS)))
    return transformers.Trainer(
        model=transformers.AutoModelForCausalLM.from_pretrained(model, dtype="bfloat16"),
        processing_class=tokenizer,
        train_dataset=[{"input_ids": piece, "labels": piece} for piece in pieces],
        callbacks=[SaveChosenSteps()],
        args=transformers.TrainingArguments(
            output_dir=folder,
            max_steps=max(SAVED_STEPS),
            per_device_train_batch_size=1,
            learning_rate=learning_rate,
            lr_scheduler_type="constant",
            save_only_model=True,
            use_cpu=True,
            report_to="none",
        ),
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", nargs="?", default="/var/tmp/checkpoints", help="default: %(default)s")
    parser.add_argument("--model", default="HuggingFaceTB/SmolLM2-135M-Instruct", help="default: %(default)s")
    parser.add_argument("--learning-rate", type=float, default=5e-5, help="default: %(default)s, as in Trainer")
    options = parser.parse_args()
    trainer_for(options.model, options.folder, options.learning_rate).train()


if __name__ == "__main__":
    main()
