/**
 * Metrics for Prometheus without code in the application. Internal.
 *
 * <p>Begin at {@link PrometheusPageProvider}, which the admin port finds as a service. It adds the
 * {@link ProcessMeters}, as the server does.
 */
@NullMarked
package io.quorate.prometheus;

import org.jspecify.annotations.NullMarked;
