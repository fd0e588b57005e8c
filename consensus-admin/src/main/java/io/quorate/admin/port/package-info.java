/** The admin port of an application: its settings, its credentials and its gRPC server. */
@NullMarked
package io.quorate.admin.port;

import org.jspecify.annotations.NullMarked;
