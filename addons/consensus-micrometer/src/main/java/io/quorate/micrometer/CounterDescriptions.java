package io.quorate.micrometer;

/** The descriptions of an engine's counters, which an engine reports only by name. */
final class CounterDescriptions {

    private static final String EVENTS = "events_";

    private CounterDescriptions() {}

    /**
     * Returns a counter's description. An unknown counter, such as one of a third-party engine, gets a generic
     * description that contains its name.
     */
    static String of(String counter) {
        return switch (counter) {
            case "proposals" -> "Commands proposed at this node.";
            case "reads" -> "Requests to the engine to confirm a read.";
            case "positions_decided" -> "Positions that this node has learned to be decided.";
            case "batches" -> "Rounds of the engine's loop that did any work.";
            case "records_appended" -> "Records appended to the log.";
            case "record_bytes_appended" -> "Bytes of the records appended to the log.";
            case "log_syncs" -> "Times that the log has reported records as durable.";
            case "messages_sent" -> "Messages that the engine has sent.";
            case "message_bytes_sent" -> "Bytes of the messages that the engine has sent.";
            case "messages_received" -> "Messages that the engine has received.";
            case "messages_dropped" -> "Messages dropped: not understood, from another cluster, or too many at once.";
            case "messages_withheld" ->
                "Messages not sent, because the peer has not yet acknowledged this start of the node.";
            case "introductions" -> "Peers that have acknowledged this start of the node.";
            case "repairs" -> "Repairs of damaged files during and since the node's last start.";
            case "row_bytes_stored" -> "Bytes of the keys and values handed to the store.";
            case "rows_stored" -> "Puts and deletes handed to the key-value store.";
            case "scrubbed_bytes" -> "Bytes that the background scrub has checked for damage.";
            default ->
                counter.startsWith(EVENTS)
                        ? "Events of the kind " + counter.substring(EVENTS.length()) + "."
                        : "The engine's counter " + counter + ".";
        };
    }
}
