package io.quorate.kv.etcd.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.kv.etcd.json.JsonGateway;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.grpc.ServedConnections;
import io.quorate.kv.program.Repeats;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sends requests to the JSON gateway of a new node, each on its own connection. A request is a line with a path and a
 * body, in which {@link Repeats} make long numbers and deep nesting. A line that begins with a capital is HTTP itself,
 * with tabs for its line ends.
 */
public final class GatewayClient {

    private static final int REQUESTS_MAX = 8;

    private static final String SEEDS = """
            kv/put {'key':'YQ==','value':'Yg==','prev_kv':true}; kv/put {'key':'YQ==','ignoreValue':true,'ignore_lease':true}; \
            kv/range {'key':'AA==','range_end':'AA==','limit':'1','sort_order':'DESCEND','sort_target':4,'revision':2}
            PUT; kv/range {'key':'YQ==','keys_only':true,'count_only':false,'min_mod_revision':1,'max_create_revision':'9','serializable':true}
            PUT; kv/deleterange {'key':'YQ==','range_end':'Yg==','prev_kv':true}; kv/compaction {'revision':3,'physical':true}; \
            maintenance/hashkv {'revision':3}
            PUT; kv/txn {'compare':[{'key':'YQ==','range_end':'Yg==','target':'MOD','result':'LESS','mod_revision':5}],\
            'success':[{'request_put':{'key':'Yg=='}},{'request_txn':{'success':[{'request_delete_range':{'key':'YQ=='}}]}}],\
            'failure':[{'request_range':{'key':'YQ=='}}]}
            watch {'create_request':{'key':'YQ==','range_end':'AA==','start_revision':1,'prev_kv':true,'filters':['NODELETE'],\
            'watch_id':7,'fragment':true,'progress_notify':true}} {'progress_request':{}} {'cancel_request':{'watch_id':1}}; PUT
            LEASE; kv/put {'key':'YQ==','lease':7}; lease/keepalive {'ID':7}{'ID':8}; lease/timetolive {'ID':7,'keys':true}; \
            lease/leases {}; lease/revoke {'ID':7}
            LEASE; lock/lock {'name':'YQ==','lease':7}; lock/lock {'name':'YQ=='}; lock/unlock {'key':'YS83'}
            LEASE; election/observe {'name':'YQ=='}; election/campaign {'name':'YQ==','lease':7,'value':'Yg=='}; \
            election/leader {'name':'YQ=='}; election/proclaim {'leader':{'name':'YQ==','key':'YS83','rev':2,'lease':7}}; \
            election/resign {'leader':{'key':'YS83','rev':2}}
            cluster/member/list {}; maintenance/status {}; maintenance/hash {}; maintenance/defragment {}; \
            maintenance/alarm {'action':'GET','memberID':'1','alarm':1}; auth/status {}; auth/authenticate {'name':'a','password':'b'}
            GET /health?serializable=true HTTP/1.1\t\tGET /version HTTP/1.0\t\t; GET /readyz HTTP/1.1\tOrigin: a\t\t
            POST /v3beta/kv/range HTTP/1.1\tExpect: 100-continue\tAuthorization: a\tTransfer-Encoding: chunked\t\te\t{'key':'YQ=='}\t0\t\t
            PUT; kv/range {'a':~[[[[; kv/range ~{'':; kv/txn {'success':[~{a:[
            PUT; kv/txn {'compare':[~{ },{}]}; kv/put {'key':'YQ==','value':'~YWJj'}
            PUT; POST /v3/kv/put HTTP/1.1\tContent-Length: 2000000000\t\t{
            PUT; maintenance/alarm {'memberID':1e999999999}; maintenance/alarm {'memberID':'1e-999999999'}; lease/grant {'TTL':1e999999999}
            PUT; lease/grant {'TTL':'~1111~1111~1111~1111~1111~1111'}
            """;

    private final VirtualNode node = new VirtualNode();
    private final JsonGateway gateway;
    private final List<EmbeddedChannel> connections = new ArrayList<>();
    private final StringBuilder responses = new StringBuilder();

    private GatewayClient() {
        ReplySpool none = new ReplySpool(() -> Path.of("unused"), 0, node, () -> {});
        StoreSettings settings = StoreSettings.DEFAULT;
        EtcdServices services = new EtcdServices(node, node.store, none, settings.version(), false);
        ClientBudget budget = ClientBudget.of(FrontEndLimits.DEFAULT);
        gateway = new JsonGateway(services.methods(), services, caller -> budget, budget.limits(), settings);
    }

    public static Stream<String> seeds() {
        return SEEDS.replace("PUT", "kv/put {'key':'YQ=='}")
                .replace("LEASE", "lease/grant {'ID':7,'TTL':2}")
                .replace('\'', '"')
                .lines()
                .map(line -> line.replace("; ", "\n"));
    }

    /** Returns whether any request has succeeded. No response may be an internal error. */
    public static boolean send(String lines) {
        GatewayClient client = new GatewayClient();
        Stream.of(Repeats.expand(lines, 1 << 16).split("\n"))
                .limit(REQUESTS_MAX)
                .forEach(client::request);
        // Short leases expire.
        client.node.jump(Duration.ofSeconds(3));
        client.node.jump(Duration.ofSeconds(3));
        client.settle();
        client.connections.forEach(EmbeddedChannel::finishAndReleaseAll);
        client.node.settle();
        if (client.responses.indexOf("\"code\":" + EtcdException.Code.INTERNAL.number()) >= 0) {
            throw new AssertionError("an internal error: " + client.responses);
        }
        return client.responses.indexOf(" 200 OK") >= 0;
    }

    private void request(String line) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        channel.config().setAllocator(new UnpooledByteBufAllocator(false, true));
        connections.add(channel);
        gateway.serve(channel, ServedConnections.only(FrontEndLimits.DEFAULT));
        channel.writeInbound(Unpooled.wrappedBuffer(inHttp(line).getBytes(ISO_8859_1)));
        settle();
    }

    private static String inHttp(String line) {
        if (!line.isEmpty() && Character.isUpperCase(line.charAt(0))) {
            return line.replace("\t", "\r\n");
        }
        String[] pathAndBody = line.split(" ", 2);
        String body = pathAndBody.length == 2 ? pathAndBody[1] : "";
        return "POST /v3/%s HTTP/1.1\r\nContent-Length: %d\r\n\r\n%s".formatted(pathAndBody[0], body.length(), body);
    }

    private void settle() {
        do {
            connections.forEach(EmbeddedChannel::runPendingTasks);
            node.jump(Duration.ofMillis(20));
        } while (connections.stream().anyMatch(EmbeddedChannel::hasPendingTasks));
        for (EmbeddedChannel channel : connections) {
            channel.checkException();
            for (ByteBuf sent = channel.readOutbound(); sent != null; sent = channel.readOutbound()) {
                responses.append(sent.toString(ISO_8859_1));
                sent.release();
            }
        }
    }
}
