"""Asks the examples' server at an address until a file exists, and prints each failure after the first answer.

Usage: steady_client.py ADDRESS STOP_FILE
"""

import json
import sys
import time
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from pathlib import Path


def main(address: str, stop_file: Path) -> None:
    has_answered = False  # a new Service takes a moment to work
    while not stop_file.exists():
        try:
            with closing(HTTPConnection(address, 8000, timeout=10)) as connection:
                connection.request("GET", "/steady")
                json.load(connection.getresponse())
            has_answered = True
        except (OSError, HTTPException, ValueError) as error:
            if has_answered:
                print(time.strftime("%X"), repr(error))
        time.sleep(0.005)


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
