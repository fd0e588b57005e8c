/**
 * The JSON that commands print and nodes serve over HTTP.
 *
 * <p>{@link StatusJson} has the fields of a node's status.
 */
@NullMarked
package io.quorate.admin.json;

import org.jspecify.annotations.NullMarked;
