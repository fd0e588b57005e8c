package io.quorate.simulation.resp;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.SimulatedFrontEnd;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.util.List;
import java.util.Optional;

/** One connection to a node's front end. A {@link Mismatch} that it throws fails the world. */
abstract class RespClient {
    final RespWorld world;
    final SimHost host;
    final SimRandom random;
    private final SimulatedFrontEnd.Socket socket;

    RespClient(RespWorld world, RespNode node) {
        this.world = world;
        this.host = node.host;
        this.random = node.random;
        this.socket = node.frontEnd().connect(this::receive);
    }

    /** Called regularly while faults are injected. */
    abstract void act();

    abstract void onReply(Object reply);

    /** What this client still waits for, although it should have got it; empty if nothing. */
    abstract Optional<String> pendingGoal();

    private void receive(Bytes replies) {
        if (!host.isDead()) {
            Replies.parseAll(replies).forEach(this::onReply);
        }
    }

    final void send(List<List<String>> commands) {
        StringBuilder text = new StringBuilder();
        for (List<String> words : commands) {
            text.append('*').append(words.size()).append("\r\n");
            for (String word : words) {
                text.append('$')
                        .append(word.length())
                        .append("\r\n")
                        .append(word)
                        .append("\r\n");
            }
        }
        socket.send(Text.bytes(text.toString()));
    }

    final void close() {
        socket.close();
    }

    final boolean isOpen() {
        return socket.isOpen();
    }
}
