"""Usage: nfs-writer.py FILE STATE

Locks FILE and appends numbered lines through one descriptor until STATE.stop exists. STATE holds the number of lines
that the server has acknowledged. Any error ends the program and is written to STATE.error.
"""
import fcntl
import os
import sys
import time

path, state = sys.argv[1:]
try:
    file = os.open(path, os.O_RDWR | os.O_CREAT)
    fcntl.lockf(file, fcntl.LOCK_EX)
    count = 0
    while not os.path.exists(state + ".stop"):
        os.write(file, b"%d\n" % (count + 1))
        os.fsync(file)
        count += 1
        with open(state + ".new", "w") as progress:
            progress.write(str(count))
        os.rename(state + ".new", state)
        time.sleep(0.2)
    os.close(file)
except OSError as error:
    with open(state + ".error", "w") as report:
        report.write(str(error))
    raise
