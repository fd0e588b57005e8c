package io.quorate.admin.page;

import io.quorate.admin.access.Guard;
import io.quorate.admin.wire.Role;
import io.quorate.api.Providers;
import io.quorate.support.observe.MetricsPageProvider;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The page {@code /metrics} of an application's replica or node. Thread-safe. */
public final class MetricsPage implements AutoCloseable {

    static final String PATH = "/metrics";

    /** That of an application without the module. */
    static final MetricsPage ABSENT = new MetricsPage(null);

    private final MetricsPageProvider.@Nullable Page source;

    private MetricsPage(MetricsPageProvider.@Nullable Page source) {
        this.source = source;
    }

    /** Opens the page with the provider on the class path, if there is one. */
    public static MetricsPage open(Function<MetricsPageProvider, MetricsPageProvider.Page> opening) {
        return Providers.services(MetricsPageProvider.class)
                .findFirst()
                .map(opening)
                .map(MetricsPage::new)
                .orElse(ABSENT);
    }

    Reply answer(Request request, Guard guard) {
        if (!request.reads()) {
            return Reply.text(405, PATH + " does not take " + request.method()).with("Allow", "GET, HEAD");
        }
        return guard.refusal(request.caller(), Role.MONITOR, PATH)
                .map(Reply::refusal)
                .orElseGet(this::scrape);
    }

    private Reply scrape() {
        return source == null
                ? Reply.text(
                        404, "the metrics need the module io.quorate:consensus-prometheus; add it to the class path")
                : Reply.metrics(source.scrape());
    }

    @Override
    public void close() {
        if (source != null) {
            source.close();
        }
    }
}
