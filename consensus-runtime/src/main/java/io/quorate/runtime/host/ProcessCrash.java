package io.quorate.runtime.host;

/**
 * The {@linkplain io.quorate.runtime.platform.ProcessCrash end of a simulated process}. Internal.
 *
 * @hidden
 * @serial exclude
 */
public class ProcessCrash extends io.quorate.runtime.platform.ProcessCrash {

    private static final long serialVersionUID = 1L;

    protected ProcessCrash(String message) {
        super(message);
    }
}
