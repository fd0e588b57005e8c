package io.quorate.kv.resp.traffic;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import io.quorate.kv.resp.migrate.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The common commands of caches, locks and job queues. Each client has its own connection. */
final class RespTraffic implements Traffic {

    private static final String SCRIPT = """
            local job = cjson.decode(ARGV[1])
            local id = redis.call('INCR', KEYS[1])
            local fields = {}
            for name, value in pairs(job) do
                fields[#fields + 1] = name
                table.insert(fields, tostring(value))
            end
            local key = KEYS[2] .. ':' .. id % 100
            if redis.call('EXISTS', key) == 1 then redis.call('DEL', key) end
            redis.call('HSET', key, unpack(fields))
            local options = cmsgpack.unpack(cmsgpack.pack(job))
            redis.call('ZADD', KEYS[2], tonumber(options.delay) + id, key)
            return {id, cjson.encode(options), redis.call('HGETALL', key)}
            """;

    /**
     * The steps; a semicolon separates commands. A word that begins with {@code @} is a key of the client. {@code #}
     * stands for a number, {@code $} for a value, {@code !} for the channel, and {@code &} for the script.
     */
    private static final List<String> STEPS = List.of(
            "SET @text# $;GET @text#;EXISTS @text#;GET @missing",
            "SET @lock # NX PX 60000;INCR @count;EXPIRE @count 600;MGET @lock @count;DEL @lock",
            "HSET @hash field# $ state #;HGET @hash state;HINCRBY @hash count 1;HMGET @hash state count;HDEL @hash field#",
            "LPUSH @list $;RPUSH @list #;LRANGE @list 0 9;RPOPLPUSH @list @active;LREM @active 1 #;BRPOP @list 1",
            "ZADD @delayed # job#;ZRANGEBYSCORE @delayed 0 # LIMIT 0 5;ZADD @delayed 0 first;BZPOPMIN @delayed 1",
            "XADD @events MAXLEN ~ 100 * event added job #;XREVRANGE @events + - COUNT 2;XREAD COUNT 2 STREAMS @events 0",
            "EVAL & 2 @id @jobs {\"name\":\"mail\",\"delay\":5};EVAL & 2 @id @jobs {\"delay\":0}",
            "MULTI;SADD @set #;LPUSH @queue $;LTRIM @queue 0 9;EXEC;SISMEMBER @set #",
            "PUBLISH ! $;PING;BLPOP @missing 0.001");

    private static final int NUMBERS = 100;
    private static final int SUBSCRIBER = -1;

    private final TrafficPlan plan;
    private final Map<Integer, Source> connections = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> new Thread(task, "resp-traffic"));
    private final AtomicInteger steps = new AtomicInteger();
    private final AtomicLong events = new AtomicLong();

    private RespTraffic(TrafficPlan plan) {
        this.plan = plan;
    }

    static RespTraffic open(TrafficPlan plan) throws IOException {
        RespTraffic traffic = new RespTraffic(plan);
        try {
            traffic.subscribe();
            return traffic;
        } catch (IOException e) {
            traffic.close();
            throw new IOException(plan.nodes().get(0) + ": " + e.getMessage(), e);
        }
    }

    private void subscribe() throws IOException {
        Source subscriber = connection(SUBSCRIBER);
        subscriber.require("SUBSCRIBE", plan.prefix());
        threads.execute(() -> {
            try {
                while (true) {
                    subscriber.read();
                    events.incrementAndGet();
                }
            } catch (IOException e) {
                // The connection was closed, so no further event is counted.
            }
        });
    }

    private Source connection(int client) throws IOException {
        Source connection = connections.get(client);
        if (connection == null) {
            connection =
                    Source.open(plan.nodes().get((client + 1) % plan.nodes().size()), plan.timeout());
            connections.put(client, connection);
        }
        return connection;
    }

    @Override
    public CompletableFuture<?> step(int client) {
        int step = steps.getAndIncrement();
        return CompletableFuture.runAsync(() -> run(client, step), threads);
    }

    private void run(int client, int step) {
        try {
            for (String command : STEPS.get(step % STEPS.size()).split(";", -1)) {
                String[] words = command.replace("#", "" + step % NUMBERS).split(" ", -1);
                List<Object> arguments = new ArrayList<>();
                for (int i = 1; i < words.length; i++) {
                    arguments.add(argument(client, words[i]));
                }
                connection(client).require(words[0], arguments.toArray());
            }
        } catch (IOException e) {
            // A late reply or an open transaction must not affect the next step.
            disconnect(client);
            throw new UncheckedIOException(e);
        }
    }

    private Object argument(int client, String word) {
        return switch (word) {
            case "$" -> Bytes.wrap(plan.newValue());
            case "!" -> plan.prefix();
            case "&" -> SCRIPT;
            default -> word.replace("@", plan.prefix() + client + ":");
        };
    }

    @Override
    public long events() {
        return events.get();
    }

    private void disconnect(int client) {
        Source connection = connections.remove(client);
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        connections.keySet().forEach(this::disconnect);
    }
}
