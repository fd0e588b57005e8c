package io.quorate.store.sqlite;

import java.lang.reflect.Method;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Set;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** Reads dates in the group's time zone, where the driver would use that of the JVM. */
record ZonedDates(Driver next, TimeZone zone) implements Driver {

    private static final Set<Class<?>> TYPES =
            Set.of(Date.class, Time.class, Timestamp.class, LocalDate.class, LocalTime.class, LocalDateTime.class);

    @Override
    public @Nullable Object call(Object real, Method method, Object[] arguments) throws Throwable {
        Object option = arguments.length == 2 ? arguments[1] : null;
        Class<?> type = option instanceof Class<?> named ? named : method.getReturnType();
        if (!(real instanceof ResultSet rows) || !TYPES.contains(type)) {
            return next.call(real, method, arguments);
        }
        int column = arguments[0] instanceof String name ? rows.findColumn(name) : (int) arguments[0];
        Calendar calendar = option instanceof Calendar given ? given : new GregorianCalendar(zone);
        try {
            // Only this getter honours the calendar for each type of value. It keeps the time of
            // day.
            Date found = rows.getDate(column, calendar);
            return found == null ? null : convert(found.getTime(), type);
        } catch (SQLException e) {
            // The driver also knows the notations of ISO 8601, which it reads without a zone.
            return next.call(real, method, arguments);
        }
    }

    private Object convert(long millis, Class<?> type) {
        if (type == Date.class) {
            return new Date(millis);
        }
        if (type == Time.class) {
            return new Time(millis);
        }
        if (type == Timestamp.class) {
            return new Timestamp(millis);
        }
        // As in java.sql, dates before 1582 are those of the Julian calendar.
        Calendar at = new GregorianCalendar(zone);
        at.setTimeInMillis(millis);
        LocalTime time = LocalTime.of(at.get(Calendar.HOUR_OF_DAY), at.get(Calendar.MINUTE), at.get(Calendar.SECOND));
        if (type == LocalTime.class) {
            return time;
        }
        LocalDate date = LocalDate.of(at.get(Calendar.YEAR), at.get(Calendar.MONTH) + 1, at.get(Calendar.DAY_OF_MONTH));
        return type == LocalDate.class
                ? date
                : date.atTime(time).with(ChronoField.MILLI_OF_SECOND, at.get(Calendar.MILLISECOND));
    }
}
