package org.bandeng.knowledge.document;

import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.community.OpenId;
import org.bandeng.community.Owner;
import org.bandeng.community.Owners;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.InboundMessageWriter;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.Plan;
import org.bandeng.conversation.answer.AnswerLookup;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;

/** Looks up a plan with one decision for each command, so that a test does not depend on the interpreter's guess. */
final class FixedPlans {

    private FixedPlans() {}

    /** Stores a document for everybody, and returns its id. */
    static long save(TestProgram program, String title, String content) {
        return program.bean(DocumentService.class)
                .save(Document.draft(0, title, content, null, Owner.EVERYBODY, true))
                .block();
    }

    static Plan lookUp(TestProgram program, TestResident resident, String text, Command... decisions) {
        OpenId openId = new OpenId(resident.openId());
        DialogRelease release = program.bean(PublishedDialogs.class).release();
        MessageContext context = new MessageContext(
                program.bean(ResidentRepository.class).findByOpenId(openId).block(),
                program.bean(ConversationLock.class).peek(openId).block(),
                new InboundMessage.Content.Text(text, ""),
                0,
                null,
                InboundMessageWriter.Subjects.NONE,
                release,
                new MessageReader(
                        release.understanding(),
                        program.bean(PlaceRepository.class).directory().block(),
                        null,
                        LocalDateTime.of(2026, 11, 24, 10, 0)),
                Owners.of(new PlaceDirectory(List.of())),
                MessageContext.Understood.NOTHING);
        Situation situation = new Situation(
                release.scripts(),
                release.notices(),
                new Situation.Sender(false, false),
                context.dialogState(),
                List.of(),
                List.of(),
                null,
                "",
                null);
        List<Decision> inOrder = Stream.of(decisions)
                .<Decision>map(command -> new Decision.Execute(List.of(command)))
                .toList();
        return program.bean(AnswerLookup.class)
                .addTo(new Plan(situation, text, List.of(), inOrder), context, true)
                .block();
    }
}
