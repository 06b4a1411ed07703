package dev.quorate.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a spec field that decides neither who can connect nor which members exist. If the operator
 * rejects its value and has no accepted spec, it maintains the ensemble as if the field were unset.
 * On an object, it applies to all fields below.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Dispensable {}
