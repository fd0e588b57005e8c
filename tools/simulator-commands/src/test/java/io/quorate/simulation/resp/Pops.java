package io.quorate.simulation.resp;

import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.testkit.sim.SimRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The blocking pops of a world, on keys of their own. Each takes at most one element, which its client gets. If the
 * client has left, the element is put back, once, unless the node has died.
 */
final class Pops {
    static final List<String> KEYS = List.of("queue0", "queue1", "ranks");

    /** The commands, but for their timeouts. */
    private static final List<String> FORMS = List.of(
            "blpop queue0 queue1", "blpop queue0", "brpop queue1", "blmove queue0 queue1 right left", "bzpopmin ranks");

    /** One blocking command. */
    static final class Pop {
        final BlockingClient client;
        final List<String> words;

        /** The reply of the attempt in the log that has found an element; else null. */
        Object taken;

        boolean isAnswered;
        boolean isReturned;

        Pop(BlockingClient client, List<String> words) {
            this.client = client;
            this.words = words;
        }

        /** The keys that it waits for. */
        List<String> keys() {
            return words.subList(1, isMove() ? 2 : words.size() - 1);
        }

        private boolean isMove() {
            return words.get(0).equals("blmove");
        }

        /** Whether it has taken an element that is now neither at its client nor in a key. */
        private boolean holdsElement() {
            return taken != null && !isMove() && !isAnswered && !isReturned;
        }

        @Override
        public String toString() {
            return words.toString();
        }
    }

    private final RespWorld world;

    /** An attempt is known by its timeout, whose last digits no other pop has. */
    private final Map<String, Pop> byTimeout = new LinkedHashMap<>();

    Pops(RespWorld world) {
        this.world = world;
    }

    /**
     * A command that adds two new elements, or now and then deletes a key. One that puts an element back adds only
     * that.
     */
    Unit.Step push(SimRandom random) {
        String key = KEYS.get(random.below(KEYS.size()));
        if (random.chance(0.15)) {
            return SentUnit.step(0, "del none" + world.newNumber() + " " + key);
        }
        String form = key.equals("ranks") ? "zadd %s 1 e%d 2 e%d" : "rpush %s e%d e%d";
        return SentUnit.step(0, String.format(Locale.ROOT, form, key, world.newNumber(), world.newNumber()));
    }

    Pop begin(BlockingClient client, long timeoutMillis) {
        String timeout = String.format(
                Locale.ROOT, "%d.%03d%06d", timeoutMillis / 1_000, timeoutMillis % 1_000, world.newNumber());
        String form = FORMS.get(client.random.below(FORMS.size()));
        Pop pop = new Pop(client, List.of((form + " " + timeout).split(" ", -1)));
        byTimeout.put(timeout, pop);
        return pop;
    }

    /** Follows a unit in the log, and returns whether it is one of a blocking pop. */
    boolean explain(Unit unit, UnitResult result) {
        List<String> words = SentUnit.words(unit.steps().get(0));
        if (words.size() < 2 || !KEYS.contains(words.get(1))) {
            return false;
        }
        String last = words.get(words.size() - 1);
        if (byTimeout.containsKey(last)) {
            attempted(words, Replies.parse(result.replies().get(0)));
        } else if (words.size() == 3 || words.contains("nx")) {
            returned(last);
        } else {
            return words.size() == 2;
        }
        return true;
    }

    /** Follows an attempt in the log, which hands its reply to the front end. */
    void attempted(List<String> words, Object reply) {
        Pop pop = byTimeout.get(words.get(words.size() - 1));
        if (reply == null) {
            return;
        }
        if (pop.taken != null || pop.isAnswered) {
            throw new Mismatch(pop + " takes " + reply + " after its end");
        }
        pop.taken = reply;
        pop.client.onTaken();
    }

    private void returned(String element) {
        byTimeout.values().stream()
                .filter(pop -> pop.holdsElement() && !pop.client.isOpen())
                .filter(pop -> ((List<?>) pop.taken).get(1).equals(element))
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new Mismatch(element + " is put back, but nobody owes it"))
                .isReturned = true;
        world.note("an element that was put back");
    }

    Optional<String> pendingGoal() {
        return byTimeout.values().stream()
                .filter(pop -> pop.holdsElement() && !pop.client.host.isDead())
                .map(pop -> pop.taken + " reaches the client of " + pop + ", or is put back")
                .findFirst();
    }
}
