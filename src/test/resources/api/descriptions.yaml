# What OpenApiDocumentTest adds to the paths and types that springdoc finds. Every operation, parameter and field needs a line.
document:
  info:
    title: Bandeng API
    version: "1"
    description: >-
      Opens, reads and changes a community's tickets. A token has the role and the area of its account. Answers may gain fields and
      codes, so ignore those that you do not know. docs/api.md has examples.
  servers: [{ url: / }]
  security: [{ token: [] }]
  webhooks:
    ticketEvent:
      post:
        operationId: ticketEvent
        summary: A ticket has changed. Signed as standardwebhooks.com describes.
        security: []
        parameters:
          - { name: webhook-id, in: header, required: true, schema: { type: string }, description: The same in every attempt. }
          - { name: webhook-timestamp, in: header, required: true, schema: { type: integer }, description: The attempt's Unix time. }
          - { name: webhook-signature, in: header, required: true, schema: { type: string }, description: "v1, and the HMAC-SHA256 of ID.TIMESTAMP.BODY in Base64." }
        requestBody:
          content: { application/json: { schema: { $ref: "#/components/schemas/WebhookMessage" } } }
        responses:
          2XX: { description: Received. Any other answer is repeated later. }
components:
  securitySchemes:
    token: { type: http, scheme: bearer }
  responses:
    Problem:
      description: The call was refused or has failed.
      content: { application/problem+json: { schema: { $ref: "#/components/schemas/Problem" } } }
schemas:
  Problem:
    type: object
    required: [type, title, status, detail, code]
    properties:
      type: { type: string }
      title: { type: string }
      status: { type: integer }
      detail: { type: string, description: "What is wrong and what to do, in English." }
      code: { type: string, description: "For programs, such as invalid or changed." }
      field: { type: string, description: "The field or parameter at fault, if there is one." }
  WebhookMessage:
    type: object
    required: [type, timestamp, data]
    properties:
      type: { type: string, description: "ping, or the action after a prefix, as in ticket.resolve." }
      timestamp: { type: string, format: date-time }
      data:
        type: [object, "null"]
        description: Null in a ping.
        properties:
          event: { $ref: "#/components/schemas/EventResource" }
          ticket: { $ref: "#/components/schemas/TicketResource" }

operations:
  openTicket: Opens a ticket and dispatches it by the routing rules. Needs a dispatcher.
  searchTickets: Lists tickets, open emergencies first and then the latest change first.
  readTicket: Reads a ticket.
  readTicketByExternalNumber: Reads the ticket that has another system's number.
  listEvents: Lists a ticket's whole history, oldest first.
  commentOnTicket: Adds a note. Needs a handler.
  assignTicket: Assigns a ticket. Needs a dispatcher, or the handler who has it.
  resolveTicket: Resolves a ticket, and accepts it first if nobody has. Needs a handler.
  addExternalNumber: Gives a ticket another system's number. Needs a handler.
  removeExternalNumber: Takes such a number away. Needs a handler.
  sendNotice: Tells the followers who live there of an outage, at once and also at night. Needs a dispatcher.
  listPlaces: Lists the places of the account's area.
  listCategories: Lists the categories of tickets.
  listStaff: Lists the people to whom a ticket can be assigned.

# By name, or by OPERATION.name.
parameters:
  Idempotency-Key: Up to 255 ASCII characters. A call that is repeated with the same key within a day changes nothing.
  number: The ticket's number.
  readTicketByExternalNumber.number: The other system's number.
  system: The other system's name.
  q: Words that must all occur in the number, the place or the description; or a reporter's name or telephone number.
  status: One status.
  open: If true, only tickets that still need work.
  category: A code from /api/v1/categories.
  placeId: This place and all places in it.
  assigneeId: An id from /api/v1/staff.
  openedFrom: Inclusive, such as 2026-11-23T00:00:00+08:00.
  openedUntil: Exclusive.
  cursor: The nextCursor of the page before. Keep the other parameters as they were.
  limit: From 1 to 200; 50 by default.

# The fields that a request must have.
required:
  OpenRequest: [description]
  ExternalNumberRequest: [system, number]
  CommentRequest: [text]
  ResolveRequest: [note]
  NoticeRequest: [utility, startsAt, endsAt]

# By name, or by TYPE.name.
fields:
  items: The entries of this page.
  warnings: What seems mistyped in the query. The call was answered all the same.
  QueryWarning.code: unknown-parameter, unknown-value or repeated-parameter.
  QueryWarning.field: The parameter's name.
  QueryWarning.detail: What is wrong and what to do, for a programmer.
  ratings: Every rating from 1 to 5 that the reporter and the followers gave, the oldest first. Their words are events of the action add.
  ratedResolutions: The same ratings, each with the person that it counts for.
  gist: A few words that say what is wrong, written by staff or else picked from the description. May be empty.
  discarded: Whether staff found that it is no request. Its status is then withdrawn, as after a withdrawal.
  quote: The latest quote. Null if there is none, or if the account gets no words of the ticket.
  payment: What the reporter has paid. Null if nothing is recorded, or if the account gets no words of the ticket.
  Quote.amount: In yuan, with at most two decimals.
  Quote.subject: What the amount is for. Masked for a viewer.
  Quote.status: open, accepted, declined, or unanswered if the ticket ended or changed hands first. Only accepted is consent.
  Payment.amount: The total in yuan, with at most two decimals; 0 if nothing was paid.
  score: From 1 to 5.
  resolver: The assignee when the ticket was resolved. After a reopening it may differ from the present one.
  nextCursor: Null on the last page. A page before it may be short or empty.
  number: The number that residents see.
  version: The number of events in the ticket's history.
  status: opened, dispatched, accepted, in-progress, waiting, resolved, closed, withdrawn or merged.
  outcome: fixed, explained or unconfirmed; null until the ticket is resolved.
  category: A code from /api/v1/categories.
  title: The category's name in Chinese.
  description: What the reporter has said.
  placeId: An id from /api/v1/places; null if the place is not in the directory.
  place: The place in words, with the room.
  plate: The number plates of the cars in question, joined by 、; empty if none was named. Masked for a viewer.
  bay: The parking bay, such as B区23号; empty if none was named.
  charger: The number of the charger or socket, such as 3号桩; empty if none was named.
  urgent: Whether somebody must go at once.
  confidential: Whether the ticket is confidential, such as a complaint about a neighbour. A webhook or a viewer then gets no words.
  priority: low, normal, high or today.
  tags: The words with which staff have tagged it.
  level: building, compound, community or street.
  office: The responsible office.
  assignee: Who has the ticket or is asked to accept it.
  mergedInto: The number of the ticket that replaces a merged one.
  externalNumbers: What other systems call the ticket.
  reporter: A reporter without WeChat. Null in lists and webhooks.
  openedAt: In UTC, like all times.
  updatedAt: The time of the last event.
  dueAt: The next deadline; null if the ticket has ended.
  resolveBy: The deadline for resolving it; null once it is resolved.
  id: Stays the same after a rename.
  name: The name that people use.
  code: The name that calls use.
  phone: Such as 09515550125转802、13912349876, where 转 precedes an extension. Masked, unless the account is a dispatcher or the assignee.
  system: A name of your choice, such as 12345; at most 30 characters.
  ExternalNumber.number: The other system's number.
  ExternalNumberRequest.number: The other system's number; at most 64 characters.
  action: What happened, such as open, dispatch, accept, note, resolve, rate, close or reopen.
  actor: resident, neighbour, steward, staff or system.
  staff: Who acted, if staff did.
  note: The words that came with the event.
  internal: Whether residents cannot read the note.
  at: When it happened.
  parentId: The place that contains it; null for a compound.
  kind: compound, building, unit or spot.
  fullName: The name with those of the places that contain it.
  aliases: Other names.
  longitude: WGS84; null if unknown.
  latitude: WGS84; null if unknown.
  OpenRequest.description: What is wrong; at most 2,000 characters.
  OpenRequest.category: A code from /api/v1/categories. Without it, Bandeng chooses one by the description.
  OpenRequest.placeId: An id from /api/v1/places. This or place is required.
  OpenRequest.place: The address in words; with placeId, what follows its name, such as the room. At most 200 characters.
  OpenRequest.reporter: Whom staff call back. Without it, the ticket is in the token's name.
  externalNumber: Your own number. No two tickets have the same.
  ReporterRequest.name: At most 20 characters.
  ReporterRequest.phone: One or more numbers of 7 to 15 digits, each perhaps with an extension, such as 0951-5550125-802. The same number is the same reporter.
  text: At most 300 characters.
  toResidents: If true, the reporters are told. By default only staff read it.
  assigneeId: An id from /api/v1/staff. This or level is required.
  AssignRequest.note: Why. Required if somebody has accepted the ticket; at most 300 characters.
  AssignRequest.version: If given, the call is refused when the ticket has another version.
  ResolveRequest.note: What was done, or why not. The reporters read it; at most 300 characters.
  ResolveRequest.outcome: fixed, which is the default, or explained.
  reason: With explained, one of the office's standard reasons. The error for a missing one lists them.
  ResolveRequest.version: If given, the call is refused when the ticket has another version.
  utility: water, power, lift, gas or heating.
  placeIds: Ids from /api/v1/places; none for the whole community.
  wholeCommunity: True instead of placeIds. Needs an account without an area.
  startsAt: With an offset, such as 2026-11-23T09:00:00+08:00.
  endsAt: In the future, and within half a year.
  NoticeRequest.description: The reason and advice; at most 200 characters.
  NoticeResource.id: Its page is /inbox/outages/ID.
  NoticeResource.place: The places as residents were told them.
  NoticeResource.description: The reason and advice.
