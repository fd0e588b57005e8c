package io.quorate.kv.etcd.json;

import com.google.gson.JsonParseException;
import com.google.gson.JsonStreamParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.quorate.kv.etcd.store.EtcdException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Converts between protobuf messages and JSON, using the messages' descriptors. */
final class JsonMessages {

    private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    /** The parser's error message is cut to this length, since it may quote the whole request. */
    private static final int PROBLEM_LETTERS_MAX = 200;

    private JsonMessages() {}

    /**
     * Parses the consecutive JSON objects of a body.
     *
     * @throws EtcdException if one of them is not a request of this type
     */
    static List<Message> parse(String body, Message prototype, int valuesMax) {
        List<Message> requests = new ArrayList<>();
        if (body.isBlank()) {
            return requests;
        }
        try {
            BodyCheck.run(body, prototype.getDescriptorForType(), valuesMax);
            JsonStreamParser objects = new JsonStreamParser(body);
            while (objects.hasNext()) {
                Message.Builder request = prototype.newBuilderForType();
                PARSER.merge(objects.next().toString(), request);
                requests.add(request.build());
            }
        } catch (JsonParseException | IOException e) {
            Throwable cause = e.getCause() instanceof IOException syntax ? syntax : e;
            String problem =
                    String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
            throw new EtcdException(
                    EtcdException.Code.INVALID_ARGUMENT,
                    "the body is no %s in JSON, whose keys and values are in base64: %s"
                            .formatted(
                                    prototype.getDescriptorForType().getName(),
                                    problem.substring(0, Math.min(problem.length(), PROBLEM_LETTERS_MAX))));
        }
        return requests;
    }

    static String print(Message reply) {
        try {
            return PRINTER.print(reply);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("only messages of the type Any cannot be printed", e);
        }
    }
}
