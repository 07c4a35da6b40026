"""Erasure: the deletion of a subject, or of an execution with its descendants, wherever Loom keeps them (I74).

A request is a row (`routes.py`). The leader of retention works on it in *rounds*, between the pages of its sweeps
(`eraser.py`). A round does all that is possible now, and writes the receipt (`rounds.py`):

1. It writes the request to the archive, where a restored database finds it again (`journal.py`).
2. It deletes schedules, cancels open executions, and erases those that have ended (`executions.py`).
3. It overwrites their copies in the archive, and moves no other byte (`copies.py`, `frames.py`).
4. It deletes the large values that nothing else uses (`values.py`).

A round may be killed anywhere, because it takes *notes* of what it is about to delete (`catalogue.py`).
"""
