package io.quorate.cli.demo;

import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.client.KvClientException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of a {@link Load} as its clients saw them, for checkers other than ours. No value is written twice
 * to one key, so a read tells which write it saw. Can be used by many threads.
 */
public final class History {

    /** Records nothing. */
    public static final History NONE = new History(false);

    private final boolean isKept;
    private final List<Event> events = new ArrayList<>();

    /** The clients that have no transaction under way. One whose outcome is unknown never returns. */
    private final Deque<Integer> idleClients = new ArrayDeque<>();

    private int clients;

    private History(boolean isKept) {
        this.isKept = isKept;
    }

    static History kept() {
        return new History(true);
    }

    /** What a step does. Both formats use the name in lower case. */
    enum Kind {
        R,
        W,
        APPEND
    }

    /**
     * A step of a transaction.
     *
     * @param value a text, a number, a list of numbers, or null for a missing key
     */
    record Step(Kind kind, String key, @Nullable Object value) {

        /** The step as the client knew it before the reply. */
        Step asInvoked() {
            return kind == Kind.R ? new Step(kind, key, null) : this;
        }
    }

    /** What has happened to a transaction, in Jepsen's words: {@code INFO} is an unknown outcome. */
    enum Type {
        INVOKE,
        OK,
        FAIL,
        INFO
    }

    record Event(Type type, Transaction transaction) {}

    /** One transaction. Its steps are recorded by one thread at a time. */
    public final class Transaction {
        private final List<Step> steps = new CopyOnWriteArrayList<>();
        private int client;
        private int failedAttempts;

        private Transaction() {}

        /** Begins an attempt. The steps of the last one become a failed transaction of their own. */
        public void retry() {
            if (!steps.isEmpty()) {
                Transaction failed = begin();
                failed.steps.addAll(steps);
                add(Type.FAIL, failed);
                steps.clear();
                failedAttempts++;
            }
        }

        /** With this number, each attempt can write other values. */
        public int failedAttempts() {
            return failedAttempts;
        }

        public void read(String key, @Nullable String value) {
            steps.add(new Step(Kind.R, key, value));
        }

        public void write(String key, String value) {
            steps.add(new Step(Kind.W, key, value));
        }

        public void readList(String key, List<Long> list) {
            steps.add(new Step(Kind.R, key, List.copyOf(list)));
        }

        public void append(String key, long number) {
            steps.add(new Step(Kind.APPEND, key, number));
        }

        /** Records the outcome; the failure is null after a success. */
        void end(@Nullable Throwable failure) {
            if (failure == null) {
                add(Type.OK, this);
            } else {
                add(FutureFailure.of(failure) instanceof KvClientException ? Type.FAIL : Type.INFO, this);
            }
        }

        List<Step> steps() {
            return steps;
        }

        int client() {
            return client;
        }
    }

    /** Records a transaction that {@code body} sends and waits for. */
    public <T> T run(Function<Transaction, T> body) {
        Transaction transaction = begin();
        T result;
        try {
            result = body.apply(transaction);
        } catch (RuntimeException e) {
            transaction.end(e);
            throw e;
        }
        transaction.end(null);
        return result;
    }

    /** Records a transaction that is about to be sent. */
    Transaction begin() {
        Transaction transaction = new Transaction();
        add(Type.INVOKE, transaction);
        return transaction;
    }

    private void add(Type type, Transaction transaction) {
        if (!isKept) {
            return;
        }
        synchronized (this) {
            if (type == Type.INVOKE) {
                transaction.client = idleClients.isEmpty() ? clients++ : idleClients.remove();
            } else if (type != Type.INFO) {
                idleClients.add(transaction.client);
            }
            events.add(new Event(type, transaction));
        }
    }

    /** The events in the order of real time. What is still open ends with an unknown outcome. */
    synchronized List<Event> events() {
        Set<Transaction> open = new LinkedHashSet<>();
        for (Event event : events) {
            if (!open.remove(event.transaction)) {
                open.add(event.transaction);
            }
        }
        List<Event> all = new ArrayList<>(events);
        open.forEach(transaction -> all.add(new Event(Type.INFO, transaction)));
        return all;
    }
}
