package io.quorate.runtime.history;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.support.ReservedGroups;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks peers for their history, for a node that has no storage open, and so no {@link HistoryGate}. Its hellos neither
 * found nor join anything. Thread-safe.
 */
public final class HistoryQuestion {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryQuestion.class);

    private final ClusterId cluster;
    private final Transport transport;
    private final Hello question;
    private final Set<NodeId> withoutHistory = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> answer;

    /**
     * @param transport presents {@code boot}, and is not started yet
     * @param known the answer, if the node has it already
     */
    public HistoryQuestion(ClusterId cluster, Member self, UUID boot, Transport transport, Optional<String> known) {
        this.cluster = cluster;
        this.transport = transport;
        this.answer = known;
        this.question = new Hello(
                new History.NodeStorage(self.id(), boot),
                boot,
                Hello.NO_ECHO,
                self.address(),
                true,
                new Hello.Fresh(List.of(), 0, GroupSettings.NONE, false));
        transport.listen(ReservedGroups.HISTORY, EnvelopeListener.prompt(this::onHello));
    }

    /** Sends the question once. It may be lost. */
    public void ask(NodeId peer) {
        transport.send(Channel.MESSAGES, question.envelopeTo(peer, cluster));
    }

    private synchronized void onHello(Channel channel, Envelope envelope) {
        try {
            Hello hello = Hello.decode(envelope.payload());
            if (answer.isPresent() || !hello.echo().equals(question.boot())) {
                return;
            }
            if (hello.standing() instanceof Hello.Belongs belongs) {
                answer = Optional.of(belongs.history().id().toString());
            } else {
                withoutHistory.add(envelope.from());
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", envelope.from(), e.getMessage());
        }
    }

    /** The ID of the first history that a peer has named. */
    public Optional<String> answer() {
        return answer;
    }

    /** Whether this peer has answered that it has no history. */
    public boolean isUnknownTo(NodeId peer) {
        return withoutHistory.contains(peer);
    }
}
