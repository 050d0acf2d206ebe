#!/usr/bin/python3
"""One libtorrent peer of benchmarks/swarm (version 2 torrents, plain TCP).

    libtorrent_peer.py ADDRESS FOLDER seed|fetch FILE...

Says "ready". Then takes lines of JSON, {"file": ..., "peers": [...]}: fetches that file from those addresses and answers with a
line, {"accepted" and "verified": when on the monotonic clock, "bytes", "twice", "down", "up"}.
Ends with its input; what it holds it serves.
"""
import json
import sys
import time

from libtorrent_transfer import make_torrent, offer, parameters, session

PORT = 6881


def main():
    address, folder, role, files = sys.argv[1], sys.argv[2], sys.argv[3], sys.argv[4:]
    peer = session(PORT, address)
    torrents = {path: make_torrent(path) for path in files}
    if role == "seed":
        for path in files:
            offer(peer, torrents[path], folder)
    print("ready", flush=True)
    for line in sys.stdin:
        asked = json.loads(line)
        handle = peer.add_torrent(parameters(torrents[asked["file"]], folder))
        accepted = time.monotonic()
        for other in asked["peers"]:
            if other != address:
                handle.connect_peer((other, PORT))
        while not handle.status().is_seeding:
            time.sleep(0.01)
        verified = time.monotonic()
        status = handle.status()
        time.sleep(0.5)
        print(json.dumps({
            "accepted": accepted, "verified": verified, "bytes": status.total_done,
            "twice": status.total_redundant_bytes + status.total_failed_bytes,
            "down": status.total_download, "up": status.total_upload,
        }), flush=True)


if __name__ == "__main__":
    main()
