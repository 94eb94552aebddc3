package org.bandeng.interpreter.reading;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.nlu.JobNews;

/** Finds the jobs that a colleague's words name by their number, their place or their thing. */
public record JobNames(Situation situation, Message message) {

    private static final int SHORTEST_ROOM = 3;

    /** One more shared word may be chance, as 亮的 is between two lamps. */
    private static final int LEAD_OF_CLOSED_JOB = 2;

    /** A number that stands by itself at either end of a message, as a ticket's does. */
    private static final Pattern OUTER_NUMBER = Pattern.compile("^[0-9]{4,7}(?=\\s)|(?<=\\s)[0-9]{4,7}$");

    private static final Pattern FIRST_NUMBER = Pattern.compile("^[0-9]{4,7}(?![0-9元块年.])");

    /** A number comes before a place, and a place before a thing. Only an assignee's jobs are named by these. */
    public List<KnownTicket> in(String words, List<KnownTicket> tickets) {
        // 1014改成明天 corrects the time, and names the job before that.
        String meant = words.contains("不是") ? CorrectionParser.withoutNegatedPart(words) : words;
        List<String> numbers = List.of(meant.split("[^0-9]+"));
        List<Candidate> places = message.words(meant).place().places();
        List<Predicate<KnownTicket>> clues = List.of(
                ticket -> numbers.contains(ticket.number()),
                ticket -> ticket.isAssigned()
                        && numbers.stream()
                                .anyMatch(room -> room.length() >= SHORTEST_ROOM
                                        && List.of(ticket.place().split("[^0-9]+"))
                                                .contains(room)),
                ticket -> ticket.isAssigned() && places.stream().anyMatch(place -> ticket.isWithin(place.name())));
        List<KnownTicket> named = List.of();
        for (Predicate<KnownTicket> clue : clues) {
            List<KnownTicket> fitting = (named.isEmpty() ? tickets : named)
                    .stream()
                            .filter(ticket -> ticket.isOpen() || ticket.isAssigned())
                            .filter(clue)
                            .toList();
            named = fitting.isEmpty() ? named : fitting;
        }
        List<KnownTicket> left = named.isEmpty() ? tickets : named;
        TreeMap<Long, List<KnownTicket>> byWords = left.stream()
                .filter(ticket -> ticket.isAssigned() && !yieldsToOpenJob(ticket, left, meant))
                .collect(Collectors.groupingBy(
                        ticket -> SharedCharacters.sharedWords(meant, ticket.words()),
                        TreeMap::new,
                        Collectors.toList()));
        return byWords.isEmpty() || byWords.lastKey() == 0
                ? named
                : byWords.lastEntry().getValue();
    }

    /** A job that the sender has closed and left behind yields to an open one that the words fit nearly as well. */
    private boolean yieldsToOpenJob(KnownTicket job, List<KnownTicket> others, String words) {
        return !job.isOpen()
                && !isLastWorkedOn(job)
                && others.stream()
                        .filter(KnownTicket::isOpenJob)
                        .mapToLong(open -> SharedCharacters.sharedWords(words, open.words()))
                        .anyMatch(shared -> shared > 0
                                && SharedCharacters.sharedWords(words, job.words()) < shared + LEAD_OF_CLOSED_JOB);
    }

    /** Returns whether the talk is still about this job. An offer that has come since does not end it. */
    public boolean isLastWorkedOn(KnownTicket job) {
        return job.isInTalk()
                && situation.jobs().stream()
                        .noneMatch(other -> other.status() != KnownTicket.Status.DISPATCHED
                                && other.told().compareTo(job.told()) < 0);
    }

    /** Returns every job that the words name at all, as 灯和门都弄好了 names two. */
    public List<KnownTicket> each(String words, List<KnownTicket> jobs) {
        List<String> reports = jobs.stream().map(KnownTicket::words).toList();
        Set<KnownTicket> byCharacter = words.codePoints()
                .flatMap(sign -> SharedCharacters.uniqueMatch(Character.toString(sign), reports).stream())
                .mapToObj(jobs::get)
                .collect(Collectors.toSet());
        return jobs.stream()
                .filter(job ->
                        byCharacter.contains(job) || !in(words, List.of(job)).isEmpty())
                .toList();
    }

    /** Returns the number with which the message begins, if it is neither that of a job of the sender, nor a door, nor a price. */
    public Optional<String> otherJobFirst() {
        JobText text = JobText.among(situation.jobs(), message.text());
        return FIRST_NUMBER
                .matcher(message.text().strip())
                .results()
                .map(MatchResult::group)
                .filter(number -> situation.jobs().stream()
                        .noneMatch(job ->
                                message.text().contains(job.number()) || (job.place() + job.words()).contains(number)))
                .filter(number -> text.news() != JobNews.QUOTE
                        || text.amount()
                                .filter(sum -> sum.toString().equals(number))
                                .isEmpty())
                .findFirst();
    }

    /** Returns a number that names none of the sender's jobs. Words about one that has gone must not reach the resident of another. */
    public Optional<String> otherJob() {
        List<KnownTicket> jobs = situation.jobs();
        return OUTER_NUMBER
                .matcher(message.text().strip())
                .results()
                .map(MatchResult::group)
                .filter(number -> jobs.stream()
                        .noneMatch(job -> message.text().contains(job.number())
                                || job.place().contains(number)))
                .findFirst();
    }
}
