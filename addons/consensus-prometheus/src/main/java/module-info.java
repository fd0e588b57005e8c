/** Serves the metrics of a replica and its process at the admin port. The module has no API of its own. */
module io.quorate.prometheus {
    requires io.quorate.micrometer;
    requires io.quorate.support;
    requires micrometer.registry.prometheus;
    requires org.slf4j;
    requires static org.jspecify;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.prometheus;

    provides io.quorate.support.observe.MetricsPageProvider with
            io.quorate.prometheus.PrometheusPageProvider;
}
