package io.quorate.kv.program;

import io.quorate.api.Bytes;
import java.util.List;

/**
 * A listener that also receives what its program {@linkplain ProgramContext#attach attaches}. Internal.
 *
 * @hidden
 */
public interface AttachmentListener extends ProgramListener {

    /**
     * Receives an attachment of a call, on the applying thread, or of a query, on that query's thread and before it
     * replies.
     *
     * @param version the {@link ProgramContext#version} of the run
     */
    void onAttachment(long version, List<Bytes> pieces);
}
