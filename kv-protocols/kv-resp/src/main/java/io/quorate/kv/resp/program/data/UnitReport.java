package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * What the audit log must know of one command or transaction, and only the program can tell. Since {@link Fix#REPORTS},
 * it follows the replies of a unit that has anything to report.
 *
 * @param version the version of the unit's write
 * @param denials the first commands that its scripts were refused
 */
public record UnitReport(long version, List<Loss> losses, List<Denial> denials) {

    /**
     * Data that is gone.
     *
     * @param flush the command that has flushed or swapped it; empty for a large deletion
     * @param target what it was, in words
     * @param key for a deletion, the key that has lost most
     */
    public record Loss(String flush, String target, Bytes key, long keys) {}

    Reply encode() {
        Reply out = new Reply(false).array(2 + 4 * losses.size() + 3 * denials.size());
        out.integer(version).integer(losses.size());
        for (Loss loss : losses) {
            out.bulk(loss.flush()).bulk(loss.target()).bulk(loss.key()).integer(loss.keys());
        }
        for (Denial denial : denials) {
            out.bulk(denial.reason().name()).bulk(denial.command()).bulk(denial.object());
        }
        return out;
    }

    public static UnitReport decode(Bytes encoded) {
        Iterator<Bytes> in = Replies.leaves(encoded).iterator();
        long version = Text.requireInteger(in.next());
        List<Loss> losses = new ArrayList<>();
        for (long left = Text.requireInteger(in.next()); left > 0; left--) {
            losses.add(new Loss(Text.of(in.next()), Text.of(in.next()), in.next(), Text.requireInteger(in.next())));
        }
        List<Denial> denials = new ArrayList<>();
        while (in.hasNext()) {
            denials.add(new Denial(Denial.Reason.valueOf(Text.of(in.next())), Text.of(in.next()), in.next()));
        }
        return new UnitReport(version, losses, denials);
    }
}
