package org.bandeng.interpreter;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;

/** Changes every text in a record and in the records and lists that it holds. So a new command cannot forget one of its fields. */
final class RecordTexts {

    /** Finding a record's components takes longer than copying them. */
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private RecordTexts() {}

    @SuppressWarnings("unchecked") // The copy has the class of the original, or is a list where that is one.
    static <T> T change(T value, UnaryOperator<String> change) {
        if (value instanceof String text) {
            return (T) change.apply(text);
        }
        if (value instanceof List<?> list) {
            return (T) list.stream().map(each -> change(each, change)).toList();
        }
        return value instanceof Record ? (T) copy(value, change) : value;
    }

    private static Object copy(Object original, UnaryOperator<String> change) {
        RecordComponent[] components = COMPONENTS.get(original.getClass());
        try {
            @Nullable Object[] values = new Object[components.length];
            boolean changed = false;
            for (int i = 0; i < components.length; i++) {
                Object value = components[i].getAccessor().invoke(original);
                values[i] = value == null ? null : change(value, change);
                changed |= !Objects.equals(values[i], value);
            }
            if (!changed) {
                return original;
            }
            Class<?>[] types =
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            return BeanUtils.instantiateClass(original.getClass().getDeclaredConstructor(types), values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot copy " + original.getClass(), e);
        }
    }
}
