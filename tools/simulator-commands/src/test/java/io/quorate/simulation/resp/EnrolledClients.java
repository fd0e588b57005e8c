package io.quorate.simulation.resp;

import io.quorate.kv.resp.program.roster.Roster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The model of what the cluster knows of the clients of its front ends: the numbers of subscribers, and the blocked
 * clients in the order of their arrival.
 */
final class EnrolledClients {

    private static final class Enrolment {
        final int node;
        final Map<List<String>, Long> counts = new HashMap<>();
        boolean isDropped;
        boolean hasLostReply;

        /** When the parcels that its first sweep has kept are due: 0 before, and never if none are left. */
        long heldUntilMillis;

        /** Whether the next wake-up ends its sweep. */
        boolean isSwept;

        Enrolment(int node) {
            this.node = node;
        }
    }

    private static final class Ticket {
        final Enrolment owner;
        final long number;
        final List<String> words;

        /** The reply that it was handed; null while it waits. */
        Object parcel;

        /** The {@link Model#resets} at the handover. A later one voids the parcel. */
        int resets;

        /** Whether the key that has served it was deleted since. */
        boolean isKeyDeleted;

        Ticket(Enrolment owner, long number, List<String> words) {
            this.owner = owner;
            this.number = number;
            this.words = words;
        }

        boolean isMove() {
            return words.get(0).equals("blmove");
        }

        List<String> keys() {
            return words.subList(1, isMove() ? 2 : words.size() - 1);
        }
    }

    private final RespWorld world;
    private final Model model;
    private final Map<String, Enrolment> enrolments = new LinkedHashMap<>();
    private final List<Ticket> tickets = new ArrayList<>();

    /** The keys that may have been filled, in the order in which their lines are served. */
    private final Set<String> filled = new LinkedHashSet<>();

    EnrolledClients(RespWorld world, Model model) {
        this.world = world;
        this.model = model;
    }

    /** The subscribers of a channel or pattern, whose kind is a letter. */
    long subscribers(String kind, String name) {
        return enrolments.values().stream()
                .filter(each -> !each.isDropped)
                .mapToLong(each -> each.counts.getOrDefault(List.of(kind, name), 0L))
                .sum();
    }

    /** Follows a subcommand of CLIENT that a front end has sent, and checks its reply. */
    void run(List<String> words, Object reply) {
        switch (words.get(1)) {
            case "enrol" -> {
                int node = Integer.parseInt(words.get(2));
                enrolments.values().forEach(each -> each.isDropped |= each.node == node);
                enrolments.put(reply.toString(), new Enrolment(node));
            }
            case "drop" -> Optional.ofNullable(enrolments.get(words.get(2))).ifPresent(each -> each.isDropped = true);
            default -> {
                Object expected = runEnrolled(enrolments.get(words.get(2)), words);
                if (!Replies.match(expected, reply)) {
                    throw new Mismatch(words + " answers " + reply + ", not " + expected);
                }
            }
        }
    }

    private Object runEnrolled(Enrolment owner, List<String> words) {
        if (owner == null || (owner.isDropped && words.get(1).equals("count"))) {
            return new Replies.Failure("NOTENROLLED");
        }
        if (words.get(1).equals("count")) {
            for (int i = 3; i < words.size(); i += 3) {
                owner.counts.put(words.subList(i, i + 2), Long.valueOf(words.get(i + 2)));
            }
            owner.counts.values().removeIf(count -> count == 0);
            return "OK";
        }
        long number = Long.parseLong(words.get(3));
        Ticket ticket = tickets.stream()
                .filter(each -> each.owner.equals(owner) && each.number == number)
                .findFirst()
                .orElseGet(() -> new Ticket(owner, number, words.subList(4, words.size())));
        if (owner.isDropped && ticket.parcel == null) {
            return new Replies.Failure(owner.hasLostReply ? "LOSTREPLY" : "NOTENROLLED");
        }
        if (owner.isDropped) {
            world.note("a parcel that has waited for its node");
        }
        if (words.get(1).equals("withdraw") && ticket.parcel != null) {
            return "OK";
        }
        if (words.get(1).equals("withdraw") || words.get(1).equals("abandon")) {
            abandon(ticket);
            return null;
        }
        return attempt(ticket);
    }

    private Object attempt(Ticket ticket) {
        Object reply = ticket.parcel == null ? model.run(0, new Command(ticket.words, null)) : ticket.parcel;
        if (reply != null) {
            tickets.remove(ticket);
            world.pops.attempted(ticket.words, reply);
        } else if (!tickets.contains(ticket)) {
            tickets.add(ticket);
        }
        return reply;
    }

    /** Serves the blocked clients, as the end of each command or transaction does. */
    void serve() {
        filled.addAll(Pops.KEYS);
        while (!filled.isEmpty()) {
            String key = filled.iterator().next();
            filled.remove(key);
            for (Ticket ticket : tickets) {
                if (ticket.parcel == null
                        && !ticket.owner.isDropped
                        && ticket.keys().contains(key)
                        && model.keys(0).containsKey(key)) {
                    serve(ticket, key);
                }
            }
        }
    }

    private void serve(Ticket ticket, String key) {
        List<String> words = ticket.isMove() ? ticket.words : List.of(ticket.words.get(0), key, "0");
        ticket.parcel = model.run(0, new Command(words, null));
        ticket.resets = model.resets();
        filled.addAll(ticket.isMove() ? List.of(ticket.words.get(2)) : ticket.keys());
        world.note("a handover");
    }

    private void abandon(Ticket ticket) {
        if (!tickets.remove(ticket)) {
            return;
        }
        if (ticket.parcel == null) {
            filled.addAll(ticket.keys());
        } else if (ticket.resets != model.resets()) {
            world.note("a parcel that a flush has voided");
        } else if (ticket.isMove()) {
            world.note("a move that stays without its client");
        } else if (ticket.isKeyDeleted) {
            world.note("a parcel that a deletion has voided");
        } else {
            List<String> parts =
                    ((List<?>) ticket.parcel).stream().map(Object::toString).toList();
            switch (ticket.words.get(0)) {
                case "blpop" -> takeBack("lpush", parts.get(0), parts.get(1));
                case "brpop" -> takeBack("rpush", parts.get(0), parts.get(1));
                default -> takeBack("zadd", parts.get(0), "nx", parts.get(2), parts.get(1));
            }
        }
    }

    private void takeBack(String... words) {
        model.run(0, Command.of(words));
        filled.add(words[1]);
        world.note("a parcel that was taken back");
    }

    void onDeleted(String key) {
        tickets.forEach(each -> each.isKeyDeleted |=
                each.parcel instanceof List<?> parts && parts.get(0).equals(key));
    }

    /** Follows a wake-up, which takes a step for the oldest dropped enrolment that is due. */
    void sweep() {
        enrolments.values().stream()
                .filter(each -> each.isDropped && each.heldUntilMillis <= model.nowMillis())
                .findFirst()
                .ifPresent(this::sweep);
    }

    private void sweep(Enrolment dropped) {
        List<Ticket> own = tickets.stream()
                .filter(each -> each.owner.equals(dropped))
                .sorted(Comparator.comparingLong(each -> -each.number))
                .toList();
        if (dropped.isSwept || (own.isEmpty() && dropped.counts.isEmpty())) {
            dropped.isSwept = false;
            dropped.heldUntilMillis = own.isEmpty() ? Model.NEVER : model.nowMillis() + Roster.HOLD_MILLIS;
            return;
        }
        for (Ticket ticket : own) {
            if (ticket.parcel == null || dropped.heldUntilMillis > 0) {
                dropped.hasLostReply |= ticket.parcel != null && ticket.isMove();
                abandon(ticket);
            }
        }
        dropped.isSwept = true;
        dropped.counts.clear();
        serve();
    }

    Optional<String> pendingGoal() {
        return tickets.stream()
                .filter(ticket -> ticket.parcel != null)
                .map(ticket -> ticket.parcel + " is collected for " + ticket.words + ", or taken back")
                .findFirst();
    }
}
