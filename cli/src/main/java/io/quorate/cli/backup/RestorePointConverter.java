package io.quorate.cli.backup;

import io.quorate.runtime.backup.RestorePoint;
import java.time.ZoneId;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of {@code --at}. A time without an offset is one of this machine's zone. */
public final class RestorePointConverter implements ITypeConverter<RestorePoint> {

    @Override
    public RestorePoint convert(String text) {
        try {
            return RestorePoint.parse(text, ZoneId.systemDefault());
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
    }
}
