package org.bandeng.nlu.danger;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.nlu.TextAnalyses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnglishSignsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            my father is not breathing | CARDIAC_ARREST
            Dad collapsed and isn’t breathing!! | CARDIAC_ARREST
            I can not breathe | ILLNESS
            he got an electric shock and is not breathing | LIVE_WIRE
            FIRE in my kitchen | FIRE
            no fire, but I smell gas | GAS
            we are stuck in the lift | LIFT
            We can't get out, the elevator has stopped | LIFT
            my mother fell and can't get up | WOUND
            my son is missing since yesterday | MISSING
            a man is beating his wife | VIOLENCE
            I want to kill myself | SELF_HARM
            a woman is about to jump | HEIGHT
            I would like to report a fire | FIRE
            could anyone help there is a gas leak | GAS
            my father had surgery last week and is not breathing | CARDIAC_ARREST
            my baby is burning up and having a seizure | ILLNESS
            SOS | GENERAL
            I can't find a pulse | CARDIAC_ARREST
            my toddler drank drain cleaner | POISONING
            the whole place reeks of propane | GAS
            we had charcoal hotpot indoors and everyone is drowsy | CARBON_MONOXIDE
            my roomate is unconcious | ILLNESS
            trapped in elevater | LIFT
            someone drowning in canal | DROWNING
            grandpa has a dumpling stuck in his throat | CHOKING
            hot oil went all over my arm | BURN
            my 3 year old is gone | MISSING
            A worker touched the charger cable and cannot let go | LIVE_WIRE
            Grandma fell in the bathroom and can't get up | WOUND
            My daughter slipped and she hit her head | WOUND
            My baby is choking her lips are blue | CHOKING
            My son swallowed a magnet and is choking | CHOKING
            The water heater gave my husband an electric shock, he is unconscious | LIVE_WIRE
            The boiler is on fire and I feel dizzy | FIRE
            The water heater is broken and the landlord is not responding |
            I live on the ground floor and the lift is not moving |
            Grandma has gone shopping |
            My water bill is rising fast |
            my son fell out the window | WOUND
            My mother with Alzheimer is missing | MISSING
            weeds are strangling the roses |
            the ant population has exploded |
            the fire door does not close |
            the emergency light is broken |
            this is not an emergency |
            the boxes could catch fire |
            There was a fire last week and the lamp is still broken |
            the lift has stopped, nobody is trapped |
            the radiators need bleeding |
            the noise is killing me |
            I don't want to live next to this rubbish |
            """)
    void findsOnlyPresentDangers(String words, Hazard hazard) {
        assertThat(EnglishSigns.in(words).orElse(null)).isEqualTo(hazard);
    }

    @Test
    void theGraverHazardKeepsTheLead() {
        TextAnalyses analyses = new TextAnalyses();
        Triage worse = Triage.of("my father has chest pain", analyses).after("he stopped breathing", analyses);

        assertThat(worse.after("he is unconscious", analyses).hazard()).isEqualTo(Hazard.CARDIAC_ARREST);
    }

    @Test
    void despairStaysPersonal() {
        assertThat(Triage.isPersonal("I want to end my life", new TextAnalyses()))
                .isTrue();
    }
}
