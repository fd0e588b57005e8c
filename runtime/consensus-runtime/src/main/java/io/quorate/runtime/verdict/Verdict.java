package io.quorate.runtime.verdict;

import io.quorate.api.Decision;
import io.quorate.api.EncodedResult;
import io.quorate.api.FailedCommands;
import io.quorate.runtime.session.RejectedCommand;
import io.quorate.runtime.session.Step;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Objects;

/**
 * That a step is skipped, and what its caller is told.
 *
 * @param type the name of the exception's class
 * @param shedUpTo after a flood, the later commands up to this position are refused; else 0
 */
record Verdict(Step step, String type, String message, long shedUpTo) {

    private static final int MESSAGE_CHARS_MAX = 300;

    static Verdict of(Step step, Throwable thrown, long shedUpTo) {
        String type = thrown.getClass().getName();
        String message = Objects.toString(thrown.getMessage(), type);
        return new Verdict(step, type, message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX)), shedUpTo);
    }

    /** Members may have met different exceptions. In any order of merges, they end with one. */
    Verdict merge(Verdict other) {
        Verdict first = exception().compareTo(other.exception()) <= 0 ? this : other;
        return new Verdict(step, first.type, first.message, Math.max(shedUpTo, other.shedUpTo));
    }

    String exception() {
        return type + ": " + message;
    }

    FailedCommands.Failure failure() {
        return new FailedCommands.Failure(step.position(), type, message);
    }

    Decision mark(Decision decision) {
        RejectedCommand rejected = new RejectedCommand(
                step.index(), EncodedResult.thrown(type, message).stored(), shedUpTo, decision.command());
        return new Decision(decision.position(), decision.epoch(), rejected.encode());
    }

    void writeTo(DataOutputStream out) throws IOException {
        step.writeTo(out);
        out.writeUTF(type);
        out.writeUTF(message);
        out.writeLong(shedUpTo);
    }

    static Verdict readFrom(DataInputStream in) throws IOException {
        return new Verdict(Step.readFrom(in), in.readUTF(), in.readUTF(), in.readLong());
    }
}
