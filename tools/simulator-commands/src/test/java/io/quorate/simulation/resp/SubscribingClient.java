package io.quorate.simulation.resp;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Subscribes to some channels. It must get all their messages in the order of the log, each once, from a place between
 * its request and the confirmation on, unless the node closes the connection.
 */
final class SubscribingClient extends RespClient {
    static final String KEY_EVENTS = "__keyevent@";

    private final boolean hasPattern = random.chance(0.5);
    private int publishedAtRequest = -1;

    /** The places in the world's messages from which this client's may go on. */
    private List<Integer> places = List.of();

    SubscribingClient(RespWorld world, RespNode node) {
        super(world, node);
    }

    @Override
    void act() {
        if (publishedAtRequest < 0) {
            publishedAtRequest = world.published.size();
            send(List.of(hasPattern ? List.of("psubscribe", KEY_EVENTS + "*") : List.of("subscribe", "channel")));
        } else if (random.chance(0.02)) {
            close();
        }
    }

    @Override
    void onReply(Object reply) {
        if (!(reply instanceof List<?> parts)) {
            close();
        } else if (parts.get(0).toString().endsWith("subscribe")) {
            places = IntStream.rangeClosed(publishedAtRequest, world.published.size())
                    .boxed()
                    .toList();
        } else {
            onMessage(parts.subList(parts.size() - 2, parts.size()));
        }
    }

    private void onMessage(List<?> message) {
        places = places.stream()
                .map(this::nextFrom)
                .filter(at ->
                        at < world.published.size() && world.published.get(at).equals(message))
                .map(at -> at + 1)
                .distinct()
                .toList();
        if (places.isEmpty()) {
            throw new Mismatch("a subscriber gets " + message + ", which is not the next message");
        }
        world.note("a message");
    }

    /** The place of the next message for this client, or the end of all messages. */
    private int nextFrom(int place) {
        int at = place;
        while (at < world.published.size()
                && !isSubscribed(world.published.get(at).get(0))) {
            at++;
        }
        return at;
    }

    boolean isSubscribed(boolean toPattern) {
        return !places.isEmpty() && hasPattern == toPattern;
    }

    private boolean isSubscribed(String channel) {
        return hasPattern ? channel.startsWith(KEY_EVENTS) : channel.equals("channel");
    }

    @Override
    Optional<String> pendingGoal() {
        return places.stream().anyMatch(place -> nextFrom(place) == world.published.size())
                ? Optional.empty()
                : Optional.of("a subscriber gets its confirmation and all messages");
    }
}
