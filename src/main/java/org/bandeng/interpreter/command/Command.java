package org.bandeng.interpreter.command;

/**
 * One thing that a sender wants. A command carries every value that its handler needs. Its words are stored or quoted, and
 * never interpreted again.
 */
public sealed interface Command
        permits DialogCommand, FollowUpCommand, CorrectionCommand, EmergencyCommand, GeneralCommand {}
