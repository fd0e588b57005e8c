package io.quorate.kv.resp.program.stream;

import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.wire.Reply;

/** An array in a reply whose length is not known in advance. Its size is checked as it grows. */
final class Elements {

    private final Budget budget;
    private final Reply written;
    private int count;

    Elements(Budget budget, Reply target) {
        this.budget = budget;
        this.written = target.another();
    }

    /** Begins another element. The caller writes the element to the returned reply. */
    Reply add() {
        budget.checkReplySize(written.size());
        count++;
        return written;
    }

    int count() {
        return count;
    }

    int bytes() {
        return written.size();
    }

    void writeArray(Reply target) {
        writeContents(target.array(count));
    }

    /** Writes the elements after a header that the caller has written. */
    void writeContents(Reply target) {
        budget.checkReplySize(target.size() + (long) written.size());
        target.append(written);
    }
}
