package io.quorate.admin.page;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.quorate.admin.access.Guard;
import io.quorate.admin.status.GroupStatus;
import io.quorate.admin.status.GroupStatuses;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * Serves the {@link Pages} of an application's replica over HTTP. A node with many groups serves those of each group
 * below {@code /groups/N/}, and a list of the groups at {@code /}. Both serve one {@link MetricsPage}.
 */
public final class ApplicationPages implements AutoCloseable {

    private static final Pattern GROUP_PATH = Pattern.compile("/groups/(\\d{1,9})(/.*)?");

    /** How long the pages of a group are kept after its last request. */
    private static final long IDLE_SECONDS_MAX = 600;

    private static final String INDEX = """
            <!doctype html>
            <html lang="en">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>Quorate</title>
            <h1>The open groups of this node</h1>
            <ul>%s</ul>
            </html>
            """;

    private final GroupStatuses statuses;
    private final ApplicationPort port;
    private final Guard guard;
    private final MetricsPage metrics;

    // The replacement for this deprecated API is missing in Guava 20, which an application may use.
    @SuppressWarnings("deprecation")
    private final Cache<GroupStatus, Pages> pages = CacheBuilder.newBuilder()
            .expireAfterAccess(IDLE_SECONDS_MAX, TimeUnit.SECONDS)
            .build();

    private final HttpFrontEnd http;

    /**
     * Starts to listen, and adds the URLs of the pages to the statuses.
     *
     * @param address {@code host:port}
     * @throws IOException if it cannot listen there
     */
    public ApplicationPages(
            String address,
            Optional<SSLContext> tls,
            Guard guard,
            GroupStatuses statuses,
            ApplicationPort port,
            MetricsPage metrics)
            throws IOException {
        this.metrics = metrics;
        this.statuses = statuses;
        this.port = port;
        this.guard = guard;
        this.http = new HttpFrontEnd(address, tls, this::answer);
        String scheme = tls.isPresent() ? "https://" : "http://";
        statuses.setPages(group -> statuses.of(group)
                .map(status -> scheme + location(group, status))
                .orElse(""));
    }

    /** The address at which it listens, {@code host:port}. */
    public String address() {
        return http.address();
    }

    private String location(int group, GroupStatus status) {
        return ShownReplica.advertised(address(), status) + (statuses.hasManyGroups() ? "/groups/" + group + "/" : "");
    }

    private Reply answer(Request request) {
        if (request.path().equals(MetricsPage.PATH)) {
            return metrics.answer(request, guard);
        }
        if (!statuses.hasManyGroups()) {
            return answer(0, request);
        }
        Matcher path = GROUP_PATH.matcher(request.path());
        if (!path.matches()) {
            return request.path().equals("/") && request.reads()
                    ? index(request)
                    : Reply.text(404, "this node has many groups; use /groups/N/, or / for a list");
        }
        // The page's links are relative, so they need the slash.
        return path.group(2) == null
                ? Reply.text(308, "see the path with a slash").with("Location", path.group(1) + "/")
                : answer(Integer.parseInt(path.group(1)), request.withPath(path.group(2)));
    }

    private Reply answer(int group, Request request) {
        return statuses.of(group)
                .map(status -> pagesOf(group, status).answer(request))
                .orElseGet(() -> Reply.text(404, "group " + group + " is not open on this node"));
    }

    private Pages pagesOf(int group, GroupStatus status) {
        return pages.asMap().computeIfAbsent(status, any -> new Pages(new ShownReplica(group, status, port), guard));
    }

    private Reply index(Request request) {
        return guard.refusal(request.caller(), Role.MONITOR, request.path())
                .map(Reply::refusal)
                .orElseGet(() -> new Reply(200, "text/html; charset=utf-8", Bytes.utf8(INDEX.formatted(links()))));
    }

    private String links() {
        return statuses.openGroups().stream()
                .map("<li><a href=\"groups/%1$s/\">Group %1$s</a></li>"::formatted)
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        http.close();
    }
}
