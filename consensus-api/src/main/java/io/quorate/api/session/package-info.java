/**
 * Sessions and the group's time, which make a retried command take effect once. {@code Replica} and
 * the key-value server share them.
 */
@NullMarked
package io.quorate.api.session;

import org.jspecify.annotations.NullMarked;
