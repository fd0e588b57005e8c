package io.quorate.server.config;

/** The version of this build. */
public final class Version {

    /** The version in the jar's manifest; "development" outside a jar. */
    public static final String TEXT = Version.class.getPackage().getImplementationVersion() == null
            ? "development"
            : Version.class.getPackage().getImplementationVersion();

    private Version() {}
}
