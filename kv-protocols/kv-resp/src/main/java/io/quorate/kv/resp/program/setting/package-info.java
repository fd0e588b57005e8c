/** The parameters of CONFIG that are the same at all nodes, and are stored with the data. */
@NullMarked
package io.quorate.kv.resp.program.setting;

import org.jspecify.annotations.NullMarked;
