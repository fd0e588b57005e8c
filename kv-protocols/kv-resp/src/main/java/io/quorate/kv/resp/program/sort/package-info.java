/** SORT and SORT_RO, on lists, sets and sorted sets. */
@NullMarked
package io.quorate.kv.resp.program.sort;

import org.jspecify.annotations.NullMarked;
