package io.quorate.admin.wire;

import io.quorate.api.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * Whom a call at an application's admin port is for. It travels in two headers.
 *
 * @param group empty for the port's only group
 * @param member the member to which the port passes the call on; empty for its own replica
 */
public record Recipient(OptionalInt group, Optional<NodeId> member) {

    /** The only replica behind the endpoint. */
    public static final Recipient ENDPOINT = new Recipient(OptionalInt.empty(), Optional.empty());

    public static final String GROUP_HEADER = "quorate-group";
    private static final String MEMBER_HEADER = "quorate-member";

    /**
     * Reads the recipient of a call.
     *
     * @param header returns the value of a header
     * @throws CallFailure if a header is invalid
     */
    public static Recipient in(Function<String, Optional<String>> header) {
        try {
            return new Recipient(
                    header.apply(GROUP_HEADER).stream()
                            .mapToInt(Integer::parseInt)
                            .findFirst(),
                    header.apply(MEMBER_HEADER).map(Integer::parseInt).map(NodeId::of));
        } catch (IllegalArgumentException e) {
            throw new CallFailure(
                    ErrorCode.INVALID_OPERATION,
                    "the header %s or %s is not the number of a group or a node"
                            .formatted(GROUP_HEADER, MEMBER_HEADER));
        }
    }

    /** The values of the headers, by their names. */
    public Map<String, String> headers() {
        Map<String, String> headers = new HashMap<>();
        group.ifPresent(number -> headers.put(GROUP_HEADER, Integer.toString(number)));
        member.ifPresent(node -> headers.put(MEMBER_HEADER, Integer.toString(node.value())));
        return headers;
    }
}
