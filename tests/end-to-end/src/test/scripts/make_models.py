"""Downloads a small chat model, and writes the versions of it that the serving tests push.

Usage: make_models.py gguf|safetensors FOLDER

FOLDER/good       the model as published
FOLDER/tuned      slightly different weights, which still answer well
FOLDER/nonsense   weights that load, and answer nonsense
FOLDER/truncated  a file that does not load
"""

import json
import os
import shutil
import sys
from pathlib import Path

import gguf
import numpy as np
from huggingface_hub import snapshot_download

MODEL = "HuggingFaceTB/SmolLM2-135M-Instruct"
SETTINGS = ["config.json", "generation_config.json", "tokenizer.json", "tokenizer_config.json"]
WEIGHTS = "model.safetensors"
# The last norm scales the logits, so a negative factor makes the least likely token win.
LAST_NORM = "model.norm.weight"
FACTORS = {"good": 1.0, "tuned": 1.05, "nonsense": -1.0, "truncated": 1.0}
TRUNCATED_BYTES = 8 << 20


def map_tensors(file: Path, mode: str) -> dict[str, np.ndarray]:
    """Maps a safetensors file of bfloat16 values. NumPy lacks that type, so the arrays hold their bits."""
    content = np.memmap(file, mode=mode)
    data_start = 8 + int.from_bytes(bytes(content[:8]), "little")
    header = json.loads(bytes(content[8:data_start]))
    header.pop("__metadata__", None)
    return {
        name: content[data_start:][slice(*tensor["data_offsets"])].view("<u2").reshape(tensor["shape"])
        for name, tensor in header.items()
    }


def to_float(bits: np.ndarray) -> np.ndarray:
    return (np.asarray(bits, np.uint32) << 16).view(np.float32)


def write_safetensors(source: Path, target: Path, factor: float) -> None:
    for name in [*SETTINGS, WEIGHTS]:
        shutil.copyfile(source / name, target / name)
    norm = map_tensors(target / WEIGHTS, "r+")[LAST_NORM]
    norm[:] = (to_float(norm) * factor).view(np.uint32) >> 16


def add_architecture(writer: gguf.GGUFWriter, config: dict) -> None:
    writer.add_block_count(config["num_hidden_layers"])
    writer.add_context_length(config["max_position_embeddings"])
    writer.add_embedding_length(config["hidden_size"])
    writer.add_feed_forward_length(config["intermediate_size"])
    writer.add_head_count(config["num_attention_heads"])
    writer.add_head_count_kv(config["num_key_value_heads"])
    writer.add_layer_norm_rms_eps(config["rms_norm_eps"])
    writer.add_rope_freq_base(config["rope_theta"])


def add_tokenizer(writer: gguf.GGUFWriter, source: Path) -> None:
    tokenizer = json.loads((source / "tokenizer.json").read_bytes())
    ids = tokenizer["model"]["vocab"]
    tokens = sorted(ids, key=ids.get)
    special = {token["content"] for token in tokenizer["added_tokens"]}
    writer.add_tokenizer_model("gpt2")
    writer.add_tokenizer_pre("smollm")
    writer.add_token_list(tokens)
    writer.add_token_types([gguf.TokenType.CONTROL if token in special else gguf.TokenType.NORMAL for token in tokens])
    gguf.SpecialVocab(source, load_merges=True).add_to_gguf(writer, quiet=True)


def write_gguf(source: Path, target: Path, factor: float) -> None:
    config = json.loads((source / "config.json").read_bytes())
    writer = gguf.GGUFWriter(target / "model.gguf", "llama")
    add_architecture(writer, config)
    add_tokenizer(writer, source)
    names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.LLAMA, config["num_hidden_layers"])
    head_size = config["hidden_size"] // config["num_attention_heads"]
    quantization = gguf.GGMLQuantizationType.Q8_0
    for name, bits in map_tensors(source / WEIGHTS, "r").items():
        values = to_float(bits)
        if name == LAST_NORM:
            values *= factor
        if name.endswith(("q_proj.weight", "k_proj.weight")):
            # llama.cpp rotates neighbouring rows of a head, where transformers pairs the head's two halves.
            values = values.reshape(-1, 2, head_size // 2, values.shape[1]).swapaxes(1, 2).reshape(values.shape)
        gguf_name = names.get_name(name, try_suffixes=[".weight"])
        if values.ndim == 1:
            writer.add_tensor(gguf_name, values)
        else:
            writer.add_tensor(gguf_name, gguf.quantize(values, quantization), raw_dtype=quantization)
    writer.write_header_to_file()
    writer.write_kv_data_to_file()
    writer.write_tensors_to_file()
    writer.close()


def main() -> None:
    writers = {"gguf": write_gguf, "safetensors": write_safetensors}
    if len(sys.argv) != 3 or sys.argv[1] not in writers:
        sys.exit(__doc__)
    file_format, folder = sys.argv[1], Path(sys.argv[2])
    source = Path(snapshot_download(MODEL, allow_patterns=[*SETTINGS, WEIGHTS]))
    for version, factor in FACTORS.items():
        (folder / version).mkdir(parents=True, exist_ok=True)
        writers[file_format](source, folder / version, factor)
    os.truncate(folder / "truncated" / f"model.{file_format}", TRUNCATED_BYTES)


if __name__ == "__main__":
    main()
