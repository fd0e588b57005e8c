package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.UnknownFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicated state machine of the key-value store: decodes commands, applies them to a {@link VersionedStore} and
 * encodes their outcomes. Does not own the store.
 *
 * <p>Invariant: no replica skips a command that another replica executes. A malformed command is rejected on every
 * replica, and changes nothing. A command of a newer version makes {@link #apply} throw {@link UnknownFormatException}
 * before it applies any command of the batch, which stops the node.
 */
public final class KvStateMachine implements StateMachine {

    private final VersionedStore store;

    public KvStateMachine(VersionedStore store) {
        this.store = store;
    }

    @Override
    public long lastApplied() {
        return store.appliedPosition();
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        List<PositionedCommand> commands = new ArrayList<>(decisions.size());
        Bytes[] results = new Bytes[decisions.size()];
        for (int i = 0; i < decisions.size(); i++) {
            Decision decision = decisions.get(i);
            try {
                commands.add(new PositionedCommand(decision.position(), KvCommandCodec.decode(decision.command())));
            } catch (UnknownFormatException e) {
                throw new UnknownFormatException("the command at position "
                        + decision.position()
                        + " needs a newer version ("
                        + e.getMessage()
                        + "); upgrade this node, and it continues where it stopped");
            } catch (IllegalArgumentException e) {
                results[i] = KvOperationCodec.encode(
                        new KvOutcome.Rejected(new KvError.Invalid("the command is no operation")));
            }
        }
        List<KvOutcome> outcomes = store.applyInSteps(commands);
        int next = 0;
        for (int i = 0; i < results.length; i++) {
            if (results[i] == null) {
                results[i] = KvOperationCodec.encode(outcomes.get(next++));
            }
        }
        if (!decisions.isEmpty()) {
            store.skipTo(decisions.get(decisions.size() - 1).position());
        }
        return List.of(results);
    }

    @Override
    public void skipTo(long position) {
        store.skipTo(position);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return store.snapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        store.restore(position, in);
    }

    @Override
    public void close() {
        // The owner of the store closes it.
    }
}
